/** The bundle of `browser/main.ts`. The bundler defines this constant. */
declare const REGIONWISE_REPORT_SCRIPT: string | undefined;

/** Returns the report's script, or an empty string if the source runs unbundled. The page is readable without the script. */
export function pageScript(): string {
  return typeof REGIONWISE_REPORT_SCRIPT === 'string' ? REGIONWISE_REPORT_SCRIPT : '';
}
