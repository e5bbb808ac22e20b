/** Set by the bundler to the bundle of `browser/main.ts`. */
declare const REGIONWISE_REPORT_SCRIPT: string | undefined;

/** The script of the report. It is empty where the source runs unbundled; the page can be read without it. */
export function pageScript(): string {
  return typeof REGIONWISE_REPORT_SCRIPT === 'string' ? REGIONWISE_REPORT_SCRIPT : '';
}
