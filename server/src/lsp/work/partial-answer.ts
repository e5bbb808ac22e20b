/** A value that a background job yields to report an incomplete answer before it finishes. */
export class PartialAnswer {
  constructor(readonly answer: unknown) {}
}
