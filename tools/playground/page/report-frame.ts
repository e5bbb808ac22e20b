import {
  type PageMessage,
  type PageState,
  type PageUpdate,
  readMessage,
  readState,
} from '../../../extension/webview/messages';

/** Shows one report after the other. A new one takes the place of the old one when it is drawn, so that nothing flickers. */
export class ReportFrame {
  private state: PageState | undefined;
  private shown = '';
  private current: HTMLIFrameElement | undefined;

  constructor(
    private readonly place: HTMLElement,
    /** `frame.ts` as text. */
    private readonly script: string,
    hear: (message: PageMessage) => void,
  ) {
    window.addEventListener(
      'message',
      ({ source, data }: MessageEvent<{ message?: unknown; state?: unknown }>) => {
        const isOurs = [...place.querySelectorAll('iframe')].some((frame) => frame.contentWindow === source);
        if (!isOurs) return;
        const message = readMessage(data.message);
        if (message !== undefined) hear(message);
        this.state = readState(data.state) ?? this.state;
      },
    );
  }

  clear(): void {
    this.shown = '';
    this.current = undefined;
    this.place.replaceChildren();
  }

  /** The reader has clicked in the page on show: it is loaded again even if the answer is the same, and one that is still loading is dropped. */
  outdate(): void {
    this.shown = '';
    if (this.current?.className === 'coming' && this.place.childElementCount > 1) this.current.remove();
  }

  /** `html` as the language server makes it, of the document `uri`. */
  show(html: string, uri: string): void {
    if (html === this.shown) return;
    this.shown = html;
    const frame = document.createElement('iframe');
    frame.setAttribute('sandbox', 'allow-scripts');
    frame.title = document.title;
    frame.className = 'coming';
    frame.srcdoc = this.withScript(html, uri);
    frame.addEventListener('load', () => {
      if (frame !== this.current) return;
      for (const old of this.place.querySelectorAll('iframe')) if (old !== frame) old.remove();
      frame.className = '';
    });
    this.current = frame;
    this.place.append(frame);
  }

  /** Answers a request of the live page on show. */
  post(update: PageUpdate): void {
    this.current?.contentWindow?.postMessage(update, '*');
  }

  private withScript(html: string, uri: string): string {
    const script = document.createElement('script');
    script.setAttribute('nonce', 'report');
    script.dataset.uri = uri;
    if (this.state !== undefined) script.dataset.state = JSON.stringify(this.state);
    script.textContent = this.script;
    return html.replaceAll('{{nonce}}', 'report').replace('</body>', () => `${script.outerHTML}</body>`);
  }
}
