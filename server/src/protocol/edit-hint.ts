/** The `data` of the inlay hint that shows the effect of an edit. A client may draw that hint itself, in a colour. */
export interface EditHintData {
  /** The mark with which the label begins. */
  readonly editStatus: 'ok' | 'warning' | 'failed' | 'unknown';
}
