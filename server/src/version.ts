/** The bundler defines these constants from package.json. They are undefined if the source runs unbundled. */
declare const REGIONWISE_VERSION: string | undefined;
declare const REGIONWISE_REPOSITORY: string | undefined;

export const version: string = typeof REGIONWISE_VERSION === 'string' ? REGIONWISE_VERSION : '0.0.0-source';

/**
 * The repository's URL, by which SARIF identifies the tool. Do not use it in a help text or a link, because the
 * repository may not exist.
 */
export const repository: string =
  typeof REGIONWISE_REPOSITORY === 'string' ? REGIONWISE_REPOSITORY : 'about:blank';
