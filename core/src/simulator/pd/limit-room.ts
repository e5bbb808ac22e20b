import type { StoreLimitRoom } from '../../engines/placement/model/store';
import type { Timing } from './pace';

/** What the limits of a store say at this moment. It is a class because V8 is slow with getters that each object has of its own. */
export class LimitRoom implements StoreLimitRoom {
  readonly sendSnapshot = true;

  /** Without `limits` there is always room. */
  constructor(
    private readonly place: number,
    private readonly limits?: Pick<Timing, 'hasRoom' | 'canGive'>,
  ) {}

  get addPeer(): boolean {
    return this.limits?.hasRoom(this.place) ?? true;
  }

  get removePeer(): boolean {
    return this.limits?.canGive(this.place) ?? true;
  }
}
