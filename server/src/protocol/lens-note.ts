/**
 * A warning or failure about a section of a topology, such as `tikv_servers`. A client may draw it after the
 * section's key. The section's lens carries it in `data.note`.
 */
export interface LensNote {
  readonly status: 'warning' | 'failed';
  /** The text, with its mark. */
  readonly text: string;
  /**
   * How many lines the key is above the line that the lens is attached to. It is 0 unless other lenses took the key's
   * line.
   */
  readonly linesAbove: number;
}
