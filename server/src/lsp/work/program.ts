import { type Analysis, analyse } from '#core/check';
import type { InputFile } from '#core/workspace';
import type { Host } from '../host';
import type { FromWorker, Question, ToWorker } from './messages';
import { valueInSlices } from './slices';
import { type AskedOf, type Work, works } from './works';

/** A cached analysis, with its texts and a key (`basis`) for its other inputs. */
interface Reading {
  readonly basis: string;
  readonly texts: readonly string[];
  readonly analysis: Analysis;
}

/**
 * The program that runs in the worker. It interleaves all questions in time slices, so that a short question does not
 * wait for a long one, and a cancelled question stops promptly.
 */
export class WorkerProgram {
  /** The ids of the questions that are neither answered nor cancelled. */
  private readonly wanted = new Set<number>();
  /** The texts and the analysis of the last question. The next question may omit unchanged texts. */
  private texts: ReadonlyMap<string, string> = new Map();
  private previous: Analysis | undefined;
  /**
   * The last analysis with rules and the last without. They are reused if no file has changed, as after a click in a
   * report.
   */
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
    // Only a report shows findings, so other work skips the rules.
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

/** Starts the work with this name, and returns its generator. */
export function start<W extends Work>(
  work: W,
  analysis: Analysis,
  asked: AskedOf<W>,
): Generator<unknown, unknown> {
  const begin = works[work] as (analysis: Analysis, asked: AskedOf<W>) => Generator<unknown, unknown>;
  return begin(analysis, asked);
}
