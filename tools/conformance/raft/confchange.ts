/** Changes of the membership, one after the other, from an empty group on. */
import {
  applySimpleChange,
  type ChangedConfiguration,
  type ChangeRefusal,
  enterJointConfiguration,
  leaveJointConfiguration,
} from '#core/engines/raft/membership/changer';
import { emptyConfiguration } from '#core/engines/raft/membership/configuration';
import { Tracker } from '#core/engines/raft/tracker/tracker';
import { type Block, datadrivenSuite, parseBoolean, valuesOf } from './datadriven';
import * as describe from './describe';

export const refusalTexts: Readonly<Record<ChangeRefusal, string>> = {
  'not-joint': "can't leave a non-joint config",
  'already-joint': 'config is already joint',
  'joint-without-voters': "can't make a zero-voter config joint",
  'simple-while-joint': "can't apply simple config change in joint config",
  'more-than-one-voter': 'more than one voter changed without entering joint config',
  'no-voter-left': 'removed all voters',
  'unsound-conf-state': 'the membership contradicts itself',
};

const limits = { maxInflightMessages: 10, maxInflightBytes: 0 };

export const raftConfchange = datadrivenSuite(() => {
  const tracker = new Tracker();
  let configuration = emptyConfiguration;
  let lastIndex = 0;
  return (block) => {
    const next = run(block, configuration);
    const index = lastIndex++;
    if (typeof next === 'string') return next;
    configuration = next.configuration;
    tracker.adopt(configuration, Math.max(index, 1), next.addedIds);
    return `${describe.configuration(configuration)}\n${describe.progressLines(tracker.progress, limits)}`;
  };
});

function run(block: Block, configuration: typeof emptyConfiguration): ChangedConfiguration | string {
  const result = changeBy(block, configuration);
  if (typeof result === 'object') return result;
  return refusalTexts[result as ChangeRefusal] ?? result;
}

function changeBy(block: Block, configuration: typeof emptyConfiguration): ChangedConfiguration | string {
  const changes = describe.parseChanges(block.input);
  switch (block.command) {
    case 'simple':
      return applySimpleChange(configuration, changes);
    case 'enter-joint':
      return enterJointConfiguration(
        configuration,
        parseBoolean(valuesOf(block, 'autoleave').at(-1) ?? 'false'),
        changes,
      );
    case 'leave-joint':
      return changes.length > 0 ? 'this command takes no input' : leaveJointConfiguration(configuration);
    default:
      return 'unknown command';
  }
}
