import {
  type PageMessage,
  type PageUpdate,
  type ReportUpdate,
  readMessage,
} from '../../../extension/webview/messages';

/** A page of the language server in a frame, where it can reach nothing but its host. */
export class ReportFrame {
  private frame: HTMLIFrameElement | undefined;

  constructor(
    private readonly place: HTMLElement,
    /** `frame.ts` as text. */
    private readonly script: string,
    hear: (message: PageMessage) => void,
  ) {
    window.addEventListener('message', ({ source, data }) => {
      const message = source === this.frame?.contentWindow ? readMessage(data) : undefined;
      if (message !== undefined) hear(message);
    });
  }

  clear(): void {
    this.frame?.remove();
    this.frame = undefined;
  }

  /** `html` as the language server makes it, of the document `uri`. */
  show(html: string, uri: string): void {
    const script = document.createElement('script');
    script.setAttribute('nonce', 'report');
    script.dataset.uri = uri;
    script.textContent = this.script;
    this.frame = document.createElement('iframe');
    this.frame.setAttribute('sandbox', 'allow-scripts');
    this.frame.title = document.title;
    this.frame.srcdoc = html
      .replaceAll('{{nonce}}', 'report')
      .replace('</body>', () => `${script.outerHTML}</body>`);
    this.place.replaceChildren(this.frame);
  }

  post(update: PageUpdate | ReportUpdate): void {
    this.frame?.contentWindow?.postMessage(update, '*');
  }
}
