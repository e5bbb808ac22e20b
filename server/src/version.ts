/** Set by the bundler from package.json; absent where the source runs as it is. */
declare const REGIONWISE_VERSION: string | undefined;
declare const REGIONWISE_REPOSITORY: string | undefined;

export const version: string = typeof REGIONWISE_VERSION === 'string' ? REGIONWISE_VERSION : '0.0.0-source';

/** The address of the sources, by which SARIF names the tool. No help text or link may depend on it: a copy can be kept anywhere. */
export const repository: string =
  typeof REGIONWISE_REPOSITORY === 'string' ? REGIONWISE_REPOSITORY : 'about:blank';
