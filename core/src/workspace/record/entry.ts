/** Defines an entry of the record that accounts for each file of an answer. */

import type { Finding } from '../../base/findings/finding';
import { type Message, message, tr } from '../../base/messages/message';
import type { FileUse } from '../../model/results/results';
import { nameOf } from '../paths';

/** What became of one file, or of a part of it. */
export interface FileEntry {
  readonly path: string;
  readonly use: FileUse;
  /** A sentence with the path, the cause and the way out. It is shown before the answer, unless the entry `isQuiet`. */
  readonly reason?: Message;
  readonly isQuiet?: true;
  readonly doubt?: Doubt;
}

/** Why no answer gets a ✓ beside a file. */
export interface Doubt {
  /** The wordings of the headline, longest first. The default says that the file cannot be read. */
  readonly headlines?: readonly [Message, ...Message[]];
  /** A clause that says why `--require` does not pass. The default says that the file cannot be fully read. */
  readonly clause?: Message;
  /** Which answers are refused: all, or those whose exit code says that a loss is survived. */
  readonly refuses?: 'all' | 'require';
  /** Set if `check` reports it. A Git hook names files of every kind, and most of them must not fail it. */
  readonly finding?: Pick<Finding, 'code' | 'severity'>;
  /** What to do. If it is set, the answer shows the entry's reason and this advice itself. */
  readonly advice?: Message;
  /** True if it bears only on planned stops. */
  readonly isAboutStops?: true;
  /** True if a failure is in doubt too, because the answer had to choose one of two sets of rules. */
  readonly mayHideSurvival?: true;
  /** The files that contradict each other. A loss is safe if it is safe without any one of them. */
  readonly rivals?: readonly string[];
  /** The ids of Pods that count as up, although nothing shows that. A loss is safe if it is safe with them down. */
  readonly perhapsDown?: readonly string[];
}

/** An entry that keeps the answers from a ✓. */
export interface UnreadFile extends FileEntry {
  readonly reason: Message;
  readonly doubt: Doubt;
}

const messages = {
  headline: tr('{name} cannot be read'),
  disagree: { ...tr('Cannot tell: {one} and {other} disagree'), short: tr('Two files disagree') },
  twoFiles: { ...tr('Cannot tell: two files disagree'), short: tr('Two files disagree') },
  clause: tr('{one} and {other} disagree'),
};

/** Returns the entry of a file that was not understood. */
export function notUnderstood(path: string, reason: Message, doubt: Doubt = {}): UnreadFile {
  return { path, use: 'not-understood', reason, doubt };
}

/** Returns the doubt about two files of equal rank that contradict each other. */
export function disagreement(one: string, other: string): Doubt {
  return {
    headlines: [
      message(messages.disagree, { one, other }),
      message(messages.disagree, { one: nameOf(one), other: nameOf(other) }),
      message(messages.twoFiles),
    ],
    clause: message(messages.clause, { one, other }),
    rivals: [one, other],
  };
}

/** Returns the wordings of the headline or the lens for a doubt, longest first. */
export function unreadHeadlines({ path, doubt }: UnreadFile): readonly [Message, ...Message[]] {
  return doubt.headlines ?? [message(messages.headline, { name: nameOf(path) })];
}
