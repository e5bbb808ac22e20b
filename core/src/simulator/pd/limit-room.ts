import type { StoreLimitRoom } from '../../engines/placement/model/store';
import type { Timing } from './pace';

/**
 * Reports whether PD's store limits let a store receive or give up a peer at this moment. It is a class because
 * getters on object literals are slow in V8.
 */
export class LimitRoom implements StoreLimitRoom {
  readonly sendSnapshot = true;

  /** Creates the view of one store's limits. Without `limits`, every move is allowed. */
  constructor(
    private readonly storeIndex: number,
    private readonly limits?: Pick<Timing, 'canReceive' | 'canGive'>,
  ) {}

  get addPeer(): boolean {
    return this.limits?.canReceive(this.storeIndex) ?? true;
  }

  get removePeer(): boolean {
    return this.limits?.canGive(this.storeIndex) ?? true;
  }
}
