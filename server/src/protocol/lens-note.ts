/**
 * A warning or failure about a section of a topology, such as `tikv_servers`. A client may draw it after the
 * section's key. The section's lens carries it in `data.note`.
 */
export interface LensNote {
  readonly status: 'warning' | 'failed';
  /** The text, with its mark. */
  readonly text: string;
  /** The number of lines from the lens up to the section's key. It is negative if the key is below the lens. */
  readonly linesAbove: number;
}
