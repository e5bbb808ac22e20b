/**
 * Turns the trace of PD's checkers into a tree of what was tried and what resulted. Each entry of the trace has a
 * scope, `CHECKER/TASK` or `CHECKER/GROUP/RULE`, that says what PD was doing.
 */

import { type Message, message, type Template, tr } from '../../base/messages/message';
import { joined } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import type { TraceEntry } from '../../engines/placement/trace';
import type { TriedStep } from '../../model/results/why-result';
import type { Explainer } from './explainer';
import { checkerFailureMessages } from './messages/failures';

const messages = {
  addPeer: tr('Add the missing peer'),
  replaceDown: tr('Replace the peer on the store that is down'),
  replaceOffline: tr('Replace the peer on the store that is leaving'),
  swapFit: tr('Make room by moving a peer of another rule away'),
  better: tr('Move a peer further from the others'),
  orphans: tr('Remove peers that no rule needs'),
  rule: tr('Rule {rule}'),
  other: tr('{scope}'),
  refused: tr('{store}: {why}'),
  takes: tr('could take the peer: {stores}'),
  gives: tr('would lose a peer: {stores}'),
  nothing: tr('nothing is left to choose from'),
  failed: tr('no result: {why}'),
  noLeader: tr('PD knows no leader of the Region, and cannot repair it without one'),
  needsSplit: tr('The Region spans the ranges of several rules and is split first'),
};

/** The heading of a step, by the task in its scope. */
const headingByTask: Readonly<Record<string, Template>> = {
  'add-rule-peer': messages.addPeer,
  'make-up': messages.addPeer,
  'replace-down': messages.replaceDown,
  down: messages.replaceDown,
  'replace-offline': messages.replaceOffline,
  offline: messages.replaceOffline,
  'replace-swap-fit': messages.swapFit,
  'better-location': messages.better,
  location: messages.better,
  extra: messages.orphans,
  orphans: messages.orphans,
};

/** The messages for the reasons why a checker skips a Region. */
const skipMessages: Readonly<Record<string, Template>> = {
  'no-leader': messages.noLeader,
  'needs-split': messages.needsSplit,
};

/**
 * Groups consecutive entries with the same scope into one step, with three exceptions:
 * - A `passed` entry, which means that the checker skipped the Region, becomes a separate step.
 * - A `failed` entry is added to the previous step, whatever its scope.
 * - A `scored` entry is omitted, because only the resulting choice is shown.
 */
export function triedSteps(
  trace: readonly TraceEntry[],
  explainer: Explainer,
): readonly Unrendered<TriedStep>[] {
  const steps: { scope: string; sentence: Message; steps: Unrendered<TriedStep>[] }[] = [];
  for (const entry of trace) {
    const sentence = entryMessage(entry, explainer);
    if (sentence === undefined) continue;
    const leaf = { scope: entry.scope, sentence, steps: [] };
    const last = steps.at(-1);
    if (entry.what === 'passed') steps.push(leaf);
    else if (last?.scope === entry.scope || (entry.what === 'failed' && last !== undefined))
      last.steps.push(leaf);
    else steps.push({ scope: entry.scope, sentence: scopeMessage(entry.scope), steps: [leaf] });
  }
  return steps;
}

function scopeMessage(scope: string): Message {
  const [, ...taskParts] = scope.split('/');
  const heading = headingByTask[taskParts.join('/')];
  if (heading !== undefined) return message(heading);
  return taskParts.length > 1
    ? message(messages.rule, { rule: taskParts.join('/') })
    : message(messages.other, { scope });
}

function entryMessage(entry: TraceEntry, explainer: Explainer): Message | undefined {
  switch (entry.what) {
    case 'refused': {
      const why = explainer.refusal(entry).sentence;
      return message(messages.refused, { store: explainer.nameOf(entry.storeId), why });
    }
    case 'scored':
      return undefined;
    case 'chosen':
      if (entry.storeIds.length === 0) return message(messages.nothing);
      return message(entry.direction === 'source' ? messages.gives : messages.takes, {
        stores: joined(entry.storeIds.map(explainer.nameOf), 'comma'),
      });
    case 'failed':
      return message(messages.failed, { why: message(checkerFailureMessages[entry.code]) });
    case 'passed': {
      const template = skipMessages[entry.code];
      return template === undefined ? undefined : message(template);
    }
  }
}
