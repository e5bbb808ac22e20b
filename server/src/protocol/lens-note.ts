/** Bad news about a section, which a client may draw in colour behind its key. A lens carries it as `data.note`. */
export interface LensNote {
  readonly status: 'warning' | 'failed';
  /** With its mark. */
  readonly text: string;
  /** How far the key is above the line of the lens. It is 0 unless another row of lenses took the key's line. */
  readonly linesAbove: number;
}
