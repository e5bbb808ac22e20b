import { maybeCommit } from './commit';
import { type ChangeRefusal, configurationAfter } from './membership/changer';
import type { ConfChange } from './membership/conf-change';
import type { Configuration } from './membership/configuration';
import { none } from './message';
import type { RaftNode } from './node';
import { recheckReads } from './read-index';
import { broadcastAppend, broadcastEntries } from './replicate';
import { becomeFollower } from './roles/become';

/**
 * Applies a committed membership change. Returns the new configuration, or the reason why the change is invalid and was
 * ignored. Source: etcd-io/raft raft.go, applyConfChange.
 */
export function applyConfChange(node: RaftNode, change: ConfChange): Configuration | ChangeRefusal {
  const result = configurationAfter(node.configuration, change);
  if (typeof result === 'string') return result;
  switchTo(node, result.configuration, result.addedIds);
  return result.configuration;
}

/**
 * Switches a Raft node to a new configuration. A leader also updates the replication progress that it tracks for each
 * member, and starts tracking `addedIds`. Source: etcd-io/raft raft.go, switchToConfig.
 */
export function switchTo(node: RaftNode, configuration: Configuration, addedIds: ReadonlySet<number>): void {
  const { id, leadership, settings } = node;
  node.configuration = configuration;
  settings.observer?.({ id, kind: 'configured', configuration });
  if (leadership === null) return;
  leadership.adopt(configuration, Math.max(node.log.lastIndex, 1), addedIds);
  // `electors` lists the voters of both halves of the configuration. A leader that is not among them has been removed
  // or demoted.
  if (!configuration.electors.includes(id)) {
    if (settings.stepDownOnRemoval) becomeFollower(node, node.term, none);
    return;
  }
  if (configuration.voters.length === 0) return;
  // A smaller quorum may commit more entries. If nothing new is committed, send entries anyway, so that a new member
  // need not wait for a heartbeat.
  if (maybeCommit(node, leadership)) broadcastAppend(node, leadership);
  else broadcastEntries(node, leadership);
  recheckReads(node, leadership);
  // Cancel a leader transfer whose target is no longer a voter.
  if (!configuration.electors.includes(leadership.transferee)) leadership.transferee = none;
}
