/** Defines what `compare` and `design` say about the time that the application waits on the network. */

import type { Waits } from '../../network/waits';

export interface ApplicationWaits {
  /** The mean waits in ms, as in `network`. They need no workload. Null if no request can be served. */
  readonly waits: Waits | null;
  /** Set if a link takes 5 ms or more. */
  readonly distantSites?: DistantSites;
}

export interface DistantSites {
  /** The site whose TiDB the application uses. Absent if it uses those of several sites. */
  readonly from?: string;
  /** The waits after the worst loss of a site that service survives. Absent unless a write then waits noticeably longer. */
  readonly afterLoss?: Waits & { readonly site: string };
  /** A sentence on the longest round trip that no file states. Absent if the files state all long ones. */
  readonly assumes?: string;
}
