import type { InputsMessage, PageUpdate } from '../messages';

type Page = { readonly html: string };
type PageProblem = { readonly problem: string };

/** Has the language server draw the page. `onPartial` takes the pages that come before the last. */
export type DrawPage<Answer> = (
  message: InputsMessage,
  onPartial: (answer: Answer | PageProblem) => void,
  signal: AbortSignal,
) => Promise<Answer | PageProblem>;

/** Answers the requests of a live page, in VS Code and in the playground. */
export class PageRequests<Answer extends Page> {
  /** The whole answer to the last request, once it is there. */
  current: Answer | undefined;
  private running = new AbortController();

  constructor(
    private readonly draw: DrawPage<Answer>,
    private readonly post: (update: PageUpdate) => void,
  ) {}

  /** Cancels the request before. */
  async answer(message: InputsMessage): Promise<void> {
    const { serial } = message;
    this.cancel();
    const { signal } = this.running;
    const show = (answer: Page | PageProblem) => {
      if (!signal.aborted)
        this.post('html' in answer ? { serial, html: answer.html } : { serial, problem: answer.problem });
    };
    const answer = await this.draw(message, show, signal).catch(
      (error: { readonly message?: string }): PageProblem => ({ problem: error.message ?? String(error) }),
    );
    if (!signal.aborted && 'html' in answer) this.current = answer;
    show(answer);
  }

  /** Ends the request that is under way, and forgets the last answer. */
  cancel(): void {
    this.running.abort();
    this.running = new AbortController();
    this.current = undefined;
  }
}
