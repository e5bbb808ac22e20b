/** A warning or failure about a section, which a client may draw after the section's key. A lens has it in `data.note`. */
export interface LensNote {
  readonly status: 'warning' | 'failed';
  /** The text, with its mark. */
  readonly text: string;
  /** The number of lines from the key down to the lens. It is 0 unless another row of lenses took the key's line. */
  readonly linesAbove: number;
}
