/** A step of a work with as much of its answer as there is by now. */
export class PartialAnswer {
  constructor(readonly answer: unknown) {}
}
