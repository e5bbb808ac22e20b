import { readFileSync } from 'node:fs';

/** An esbuild plugin that puts each catalogue of `core/locales` into the bundle as one string, which is parsed at its first use. */
export const lazyCatalogues = {
  name: 'lazy-catalogues',
  setup(build) {
    build.onLoad({ filter: /core[\\/]locales[\\/][\w-]+\.json$/ }, ({ path }) => {
      const json = JSON.stringify(JSON.parse(readFileSync(path, 'utf8')).messages);
      const contents = `let parsed; export default { get messages() { return parsed ??= JSON.parse(${JSON.stringify(json)}); } };`;
      return { contents, loader: 'js' };
    });
  },
};
