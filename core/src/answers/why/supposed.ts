import { toEnd } from '../../base/steps';
import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import type { FailedDomain } from '../../model/description/failures/failure-domain';
import { serviceWithout } from '../../model/description/failures/service-without';
import type { Service } from '../../model/results/results';
import type { Layout } from '../../simulator/pd/layout/regions';
import { refilling } from '../../simulator/pd/refill';
import type { Circumstances } from '../diagnosis/want';
import { afterFailure, withFailed } from './failed';
import { filled, isToBeFilled } from './filled';
import { withRareOutage } from './rare-outage';

/** Nothing fails: dumps show nothing else of PD and TiDB. */
const served: Service = { pd: 'quorum', tidb: 1, ok: true };

/** The cluster that a question is about, without what is supposed to fail. */
export class Supposed {
  /** What fails has been gone for longer than `max-store-down-time`; disks are as full as Regions make them. */
  readonly cluster: Description;
  readonly service: Service;
  readonly circumstances: Circumstances;
  private laidOut: Layout | undefined;

  constructor(
    /** As the files and dumps have it. */
    readonly whole: Description,
    readonly domains: readonly FailedDomain[],
  ) {
    const gone = new Set(domains.flatMap(({ nodes }) => nodes));
    const failed = whole.stores.filter(({ node }) => gone.has(node)).map(({ store }) => store.id);
    this.service = domains.length === 0 ? served : serviceWithout(whole, domains);
    this.circumstances = {
      isHalted: whole.view.config.schedule.haltScheduling,
      isPdLost: this.service.pd === 'lost',
      placed: () => this.layout.regions,
      supposed: new Set(failed),
    };
    this.cluster = withFailed(isToBeFilled(whole) ? filled(whole, this.layout) : whole, this.failed);
  }

  /** PD's ids of the stores that fail. */
  get failed(): ReadonlySet<number> {
    return this.circumstances.supposed;
  }

  /** The Regions that `survive` has, made when they are asked for. */
  get layout(): Layout {
    this.laidOut ??= withRareOutage(this.whole, toEnd(refilling(this.whole)).layout, this.failed);
    return this.laidOut;
  }

  /** Whether an answer rests on Regions that no dump lists. */
  get hasMade(): boolean {
    return this.laidOut?.isDumped === false;
  }

  /** As its leader, if there is one, tells PD. */
  after(region: Region, silent: ReadonlySet<number> = this.failed): Region {
    return afterFailure(region, silent, Math.round(this.whole.view.config.schedule.maxStoreDownMs / 1000));
  }
}
