/** A formula that `size --all` prints. */
export interface FigureRow {
  readonly name: string;
  readonly formula: string;
  /** `cluster`, or the component of which it is one node's. */
  readonly scope: string;
  /** Without it the figure would say nothing. */
  readonly needs?: 'data' | 'queries' | 'tiflash' | 'backups' | 'backup-price';
}
