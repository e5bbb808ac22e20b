/** Says why no design meets the requirements, with the figures that miss them. */

import { localized, type Message, message, render, tr } from '../../../base/messages/message';
import { paragraph } from '../../../base/messages/punctuation';
import { printBytes, printHardwareBytes } from '../../../base/units/print';
import type { CatalogueMachine } from '../../../input/formats/plan/plan';
import { componentNames } from '../../../model/sizing/components';
import { asSentence } from '../../../present/screen';
import type { Rejection } from '../attempt';
import type { DesignRole } from '../catalogue';
import type { Wish } from '../wish';

const messages = {
  cheapest: tr('The cheapest design has {what}.'),
  tried: tr('A design with {what} misses a requirement.'),
  grown: tr('A larger cluster misses a requirement.'),
  small: tr('The type “{machine}” has {cores} cores, {memory} of memory and a disk of {disk}.'),
  rare: tr(
    '{role} needs at least {count} machines of the type “{machine}”, and only {available} are available.',
  ),
};

const sentenceOf = (reason: Message) =>
  localized((language) => asSentence(render(reason, language), language));

/** Returns the sentences on a machine type of which no number is enough. */
export function tooSmallType(machine: CatalogueMachine, reason: Message): Message {
  const hardware = message(messages.small, {
    machine: machine.name,
    cores: machine.cpuCores,
    memory: printBytes(machine.memoryBytes, 'binary'),
    disk: printHardwareBytes(machine.diskBytes),
  });
  return paragraph([hardware, sentenceOf(reason)]);
}

/** Returns the sentence on a machine type of which fewer than `count` are available. */
export function tooRareType(
  { name, available = 0 }: CatalogueMachine,
  role: DesignRole,
  count: number,
): Message {
  return message(messages.rare, { role: componentNames[role], machine: name, count, available });
}

/** Returns the reason of an answer without a design. The first of `rejected` decides it. */
export function refusalReason({ options }: Wish, rejected: readonly Rejection[]): Message | undefined {
  const [first] = rejected;
  if (first === undefined) return undefined;
  const { cause, what } = first;
  const reason = sentenceOf(first.reason);
  if (options.from) return paragraph([message(messages.grown), reason]);
  if (cause === 'sites' || cause === 'load') return reason;
  if (cause !== 'stock' && cause !== 'machine')
    return paragraph([message(cause === 'budget' ? messages.cheapest : messages.tried, { what }), reason]);
  const figures = rejected.find((one) => one.cause === cause && one.figures)?.figures;
  if (figures === undefined) return reason;
  return cause === 'stock' ? figures : paragraph([reason, figures]);
}
