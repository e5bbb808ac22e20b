import { type Analysis, analyse } from '#core/check';
import type { InputFile } from '#core/workspace';
import type { Host } from '../host';
import type { FromWorker, Question, ToWorker } from './messages';
import { valueInSlices } from './slices';
import { type AskedOf, type Work, works } from './works';

/** An analysis, with the texts and all else that it was made from. */
interface Reading {
  readonly basis: string;
  readonly texts: readonly string[];
  readonly analysis: Analysis;
}

/**
 * What runs in the worker: works on all questions in turn, slice by slice, so that a short one does not wait for a long
 * one, and one that is given up ends at once.
 */
export class WorkerProgram {
  /** Questions that somebody still waits for. */
  private readonly wanted = new Set<number>();
  /** Of the last question: the texts that the next one need not bring, and what was read of them. */
  private texts: ReadonlyMap<string, string> = new Map();
  private previous: Analysis | undefined;
  /** The last analysis with rules, and the last without. A click in a report changes no file, so it needs neither anew. */
  private readonly kept = new Map<boolean, Reading>();

  constructor(
    private readonly host: Pick<Host, 'defer' | 'nowMs'>,
    private readonly post: (message: FromWorker) => void,
  ) {
    post({ isReady: true });
  }

  hear(message: ToWorker): void {
    if ('isGivenUp' in message) this.wanted.delete(message.id);
    else void this.answer(message);
  }

  private async answer(question: Question): Promise<void> {
    const { id, work, asked } = question;
    this.wanted.add(id);
    try {
      const steps = start(work, this.read(question), asked);
      const isGivenUp = () => !this.wanted.has(id);
      const answer = await valueInSlices(
        this.host,
        steps,
        isGivenUp,
        (share, headline) => this.post({ id, share, headline }),
        (partial) => this.post({ id, partial }),
      );
      if (!isGivenUp()) this.post({ id, answer });
    } catch (failure) {
      this.post({
        id,
        fault: failure instanceof Error ? (failure.stack ?? failure.message) : String(failure),
      });
    } finally {
      this.wanted.delete(id);
    }
  }

  private read({ files, work, today }: Question): Analysis {
    const whole = files.map(
      (file): InputFile => ({ ...file, text: file.text ?? this.texts.get(file.path) ?? '' }),
    );
    this.texts = new Map(whole.map(({ path, text }) => [path, text]));
    // Only a report tells of findings.
    const withRules = work === 'report';
    const basis = JSON.stringify([today, files.map(({ text: _, ...file }) => file)]);
    const kept = this.kept.get(withRules);
    if (kept?.basis === basis && whole.every(({ text }, at) => text === kept.texts[at])) return kept.analysis;
    const { previous } = this;
    const analysis = analyse(whole, {
      language: 'en',
      today,
      ...(previous === undefined ? {} : { previous }),
      ...(withRules ? {} : { withoutRules: true as const }),
    });
    this.kept.set(withRules, { basis, texts: whole.map(({ text }) => text), analysis });
    this.previous = analysis;
    return analysis;
  }
}

/** Begins a work; what it is asked is what its name says. */
export function start<W extends Work>(
  work: W,
  analysis: Analysis,
  asked: AskedOf<W>,
): Generator<unknown, unknown> {
  const begin = works[work] as (analysis: Analysis, asked: AskedOf<W>) => Generator<unknown, unknown>;
  return begin(analysis, asked);
}
