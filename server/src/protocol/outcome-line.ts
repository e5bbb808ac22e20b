/** A text that the editor draws after a line: what happened to an instance, a component's Pods or an expectation. */
export interface OutcomeLine {
  /** The URI of the line's file. Absent if that is the request's document. */
  readonly uri?: string;
  /** The line, counted from 0. */
  readonly line: number;
  /** For an instance that is down or stopped, the last line of its entry. */
  readonly lastLine?: number;
  readonly text: string;
  /** A longer text for the hover, in Markdown. */
  readonly hover: string;
  /**
   * Selects the colour. `filling` is a warning, `full` a severe warning, `grows` means more load, `same` is neutral,
   * `met` is a success, and `stopped` is the chosen wave of a maintenance.
   */
  readonly state: 'failed' | 'filling' | 'full' | 'grows' | 'same' | 'met' | 'stopped';
  /** The ids of the line's instances that are down at the end. */
  readonly down?: readonly string[];
  /** The ids of those that run, but are cut off from the majority at the end. */
  readonly cutOff?: readonly string[];
}
