import { readdirSync, readFileSync } from 'node:fs';

const pagesFolder = 'docs/rules';

/**
 * An esbuild plugin that puts each catalogue of `core/locales`, and the rule pages of each language, into the bundle as one string.
 * A string is parsed at its first use.
 */
export const lazyTexts = {
  name: 'lazy-texts',
  setup(build) {
    build.onLoad({ filter: /core[\\/]locales[\\/][\w-]+\.json$/ }, ({ path }) => {
      const { messages } = JSON.parse(readFileSync(path, 'utf8'));
      return {
        contents: `let parsed; export default { get messages() { return parsed ??= ${parsing(messages)}; } };`,
      };
    });
    build.onLoad({ filter: /server[\\/]src[\\/]rule-pages[\\/]page-text\.ts$/ }, () => {
      const packs = Object.entries(pagesByLanguage()).map(
        ([tag, pages]) => `'${tag}': () => ${parsing(pages)}`,
      );
      const contents = `const packs = { ${packs.join()} }, parsed = {};
        export const pageText = (code, language) => (parsed[language] ??= packs[language]?.())?.[code];`;
      return { contents };
    });
  },
};

/** Returns the rule pages and their folders. The build depends on them, but esbuild does not list them as inputs. */
export function pageInputs() {
  const names = readdirSync(pagesFolder, { recursive: true });
  return [pagesFolder, ...names.sort().map((name) => `${pagesFolder}/${name.replaceAll('\\', '/')}`)];
}

function pagesByLanguage() {
  const pages = {};
  for (const path of pageInputs()) {
    const [, code, language = 'en'] = /^docs\/rules\/([\w-]+\/[\w-]+)(?:\.([\w-]+))?\.md$/.exec(path) ?? [];
    if (code === undefined) continue;
    pages[language] ??= {};
    pages[language][code] = readFileSync(path, 'utf8');
  }
  return pages;
}

/** Returns an expression that parses the value from a string. */
function parsing(value) {
  return `JSON.parse(${JSON.stringify(JSON.stringify(value))})`;
}
