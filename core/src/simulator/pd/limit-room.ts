import type { StoreLimitRoom } from '../../engines/placement/model/store';
import type { Timing } from './pace';

/** Reports whether a store's limits allow a move at this moment. It is a class because per-object getters are slow in V8. */
export class LimitRoom implements StoreLimitRoom {
  readonly sendSnapshot = true;

  /** `place` is the store's index. Without `limits`, every move is allowed. */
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
