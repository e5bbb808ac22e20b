import type { InputsMessage, PageUpdate } from '../messages';

type Page = { readonly html: string };
type PageProblem = { readonly problem: string };

/** Requests a page from the language server. `onPartial` receives the incomplete pages that precede the final one. */
export type RequestPage<Answer> = (
  message: InputsMessage,
  onPartial: (answer: Answer | PageProblem) => void,
  signal: AbortSignal,
) => Promise<Answer | PageProblem>;

/**
 * Serves a page with a form. As the user types, the page requests new content, and this class answers. It is used in VS
 * Code and in the playground, which is Regionwise's web version.
 */
export class PageRequests<Answer extends Page> {
  /** The final answer to the last request, or undefined until it arrives. */
  current: Answer | undefined;
  private runningRequest = new AbortController();

  constructor(
    private readonly requestPage: RequestPage<Answer>,
    private readonly post: (update: PageUpdate) => void,
  ) {}

  /** Cancels the previous request, and posts the answers to this request to the page. */
  async answer(message: InputsMessage): Promise<void> {
    const { serial } = message;
    this.cancel();
    const { signal } = this.runningRequest;
    const postToPage = (answer: Page | PageProblem) => {
      if (!signal.aborted)
        this.post('html' in answer ? { serial, html: answer.html } : { serial, problem: answer.problem });
    };
    const answer = await this.requestPage(message, postToPage, signal).catch(
      (error: { readonly message?: string }): PageProblem => ({ problem: error.message ?? String(error) }),
    );
    if (!signal.aborted && 'html' in answer) this.current = answer;
    postToPage(answer);
  }

  /** Cancels the running request, and discards the last answer. */
  cancel(): void {
    this.runningRequest.abort();
    this.runningRequest = new AbortController();
    this.current = undefined;
  }
}
