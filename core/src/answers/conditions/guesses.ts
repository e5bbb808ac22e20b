/** Turns a shortage that rests on a guess into its mark, its words and the advice to measure. Every answer uses them. */

import { type GuessedLoad, measuredKeys } from '../../base/facts/guessed-loads';
import { localized, type Message, message, render, tr, type Wording } from '../../base/messages/message';
import { asClause, paragraph } from '../../base/messages/punctuation';
import type { Unrendered } from '../../base/messages/rendered';
import { printBytes, printShare } from '../../base/units/print';
import { atLowEnd, guessedLoadIn } from '../../model/capacity/guesses';
import { guessOf } from '../../model/capacity/serving-load';
import type { Description } from '../../model/description/describe';
import { isNewCluster } from '../../model/description/new-cluster';
import { storeDisks } from '../../model/disks/account/store-disks';
import { diskFills, fillWithoutGuess } from '../../model/disks/fills';
import { type Guess, type GuessNote, guessMark } from '../../model/results/outcome';
import type { GuessedOverload } from '../../model/results/overload';
import type { Resource } from '../../model/results/resource';
import { isWorse, type Trouble } from '../../model/results/verdict';
import { componentNames } from '../../model/sizing/components';

// Only the conditions may read the load, so other answers get a standing from here.
export { guessOf };

const advice = {
  cpu: {
    ...tr('Measure {name}’s peak CPU, and set {key}.'),
    short: tr('Measure the CPU use at peak load.'),
  },
  newCpu: {
    ...tr('Before you buy, measure {name}’s CPU in a trial with real traffic.'),
    short: tr('Measure the CPU use in a trial with real traffic.'),
  },
  files: tr('Measure the other files on a TiKV disk with `du`, and set {key}.'),
  newFiles: tr('Decide how much of a TiKV disk the other components may take, and set {key}.'),
};

const messages = {
  cpu: tr('{name}’s CPU use is a guess, because it was not measured.'),
  cpuRange: tr('{name}’s CPU use is a guess, and may be anywhere from {low} to {high}.'),
  files: tr('Logs, metrics and temporary files may take up to {bytes} of a TiKV disk, but that is a guess.'),
  stated: tr(
    'TiKV fills {fill} of a disk. Logs, metrics and temporary files may add up to {bytes}, but that is a guess.',
  ),
  overloaded: tr('{name} may be overloaded'),
  busy: tr('{name} may have little CPU left'),
  full: tr('other files may fill the disks'),
  probable: { ...tr('{name} is probably overloaded'), short: tr('{name} probably overloaded') },
  probableAnd: tr('{name} is probably overloaded. If so, {claim}'),
  cpuFirst: tr('Measure {name}’s CPU first. If it is as estimated, {claim}'),
  filesFirst: tr('Measure the other files first. If they are as estimated, {claim}'),
  onlyCpu: {
    ...tr('Measure {name}’s CPU first, because it may run short'),
    short: tr('Measure {name}’s CPU'),
  },
  onlyFiles: {
    ...tr('Measure the other files first, because the disks may run short'),
    short: tr('Measure the other files'),
  },
};

function argumentsOf(load: GuessedLoad) {
  return { name: componentNames[load === 'other-files' ? 'tikv' : load], key: measuredKeys[load] };
}

/** Returns how to measure a load. A cluster that does not exist yet has nothing to read. */
export function adviceToMeasure(described: Description, load: GuessedLoad, length?: 'short'): Message {
  const isNew = isNewCluster(described);
  if (load === 'other-files') return message(isNew ? advice.newFiles : advice.files, argumentsOf(load));
  const template = isNew ? advice.newCpu : advice.cpu;
  return message(length ? template.short : template, argumentsOf(load));
}

/** Returns what an answer says below its headline: which load is guessed, and how to measure it. */
export function guessNoteOf(
  described: Description,
  { load, low, high }: Guess & Partial<GuessedOverload>,
): Unrendered<GuessNote> {
  const args = argumentsOf(load);
  const sentence =
    load === 'other-files'
      ? filesSentence(described)
      : low === undefined || high === undefined
        ? message(messages.cpu, args)
        : message(messages.cpuRange, {
            ...args,
            low: printShare(low, 'rough'),
            high: printShare(high, 'rough'),
          });
  return { load, sentence, advice: adviceToMeasure(described, load), key: args.key };
}

/** Returns that note if TiKV's disks are low on space, but only with guessed files. */
export function guessedFullDisks(described: Description): Unrendered<GuessNote> | undefined {
  const full = diskFills(described).filter(({ node, state }) => node.role === 'tikv' && state !== 'fine');
  const isGuess = full.length > 0 && full.every(({ withoutGuess }) => withoutGuess !== undefined);
  return isGuess ? guessNoteOf(described, { load: 'other-files' }) : undefined;
}

function filesSentence(described: Description): Message {
  const disks = [...storeDisks(described).values()];
  const most = Math.max(...disks.map(({ otherBytes, sharedBy }) => otherBytes * sharedBy.length));
  const [bytes, fill] = [printBytes(most, 'decimal', 'rough'), fillWithoutGuess(described)];
  return fill === undefined
    ? message(messages.files, { bytes })
    : message(messages.stated, { bytes, fill: printShare(fill, 'rough') });
}

/** Returns the `sentence`, followed by the guess that it rests on and by the advice to measure it. */
export function withGuessNamed(described: Description, guess: Guess | undefined, sentence: Message): Message {
  const note = guess && guessNoteOf(described, guess);
  return note ? paragraph([sentence, note.sentence, note.advice]) : sentence;
}

/** Returns what may happen at the middle of a guess, as a clause. `use` is the used fraction there. */
export function guessedHarm({ load, isProbable }: Guess, use: number): Message {
  if (load === 'other-files') return message(messages.full);
  const template = isProbable ? messages.probable : use > 1 ? messages.overloaded : messages.busy;
  return message(template, argumentsOf(load));
}

/** Returns a headline with a small first letter, to follow a condition. */
export function clauseOf(headline: Wording): Message {
  return localized((language) => asClause(render(headline, language)));
}

/** Returns the trouble of a shortage that vanishes at the low end. Its headlines name the guess before their own claim. */
export function guessedTrouble(described: Description, guess: Guess, unproved: Trouble): Trouble {
  const args = argumentsOf(guess.load);
  const [withClaim, alone] =
    guess.load === 'other-files'
      ? [messages.filesFirst, messages.onlyFiles]
      : guess.isProbable
        ? [messages.probableAnd, messages.probable]
        : [messages.cpuFirst, messages.onlyCpu];
  return {
    ...unproved,
    status: guessMark(guess),
    headlines: [
      ...unproved.headlines.map((claim) => message(withClaim, { ...args, claim: clauseOf(claim) })),
      message(alone, args),
    ],
    guess: guessNoteOf(described, guess),
  };
}

/**
 * Returns the trouble that `judge` finds in a use of `resource`, with the mark that its standing allows. The low end is
 * judged only if the middle is short.
 */
export function judgedByStanding(
  described: Description,
  [resource, scope]: readonly [Resource, string],
  judge: (described: Description) => Trouble | undefined,
): Trouble | undefined {
  const found = judge(described);
  const load = found && found.status !== 'unknown' ? guessedLoadIn(described, resource, scope) : undefined;
  if (found === undefined || load === undefined) return found;
  const isProved = !isWorse(found.status, judge(atLowEnd(described))?.status ?? 'ok');
  return isProved ? found : guessedTrouble(described, guessOf(described, load), found);
}
