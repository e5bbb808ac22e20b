// The bundles contain other people's code without its comments, so their licences ship in a file beside them.
import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

export const noticesFile = 'THIRD-PARTY-NOTICES.txt';

const isLicence = (name) => /^(?:licen[cs]e|copying)\b/i.test(name);
const isNotice = (name) => /^(?:notice|third-?party-?notices)\b/i.test(name);

/** Returns the source files that leave code in the outputs of an esbuild metafile. */
export function bundledInputs(outputs) {
  return Object.values(outputs)
    .flatMap(({ inputs }) => Object.entries(inputs))
    .filter(([, { bytesInOutput }]) => bytesInOutput > 0)
    .map(([path]) => path);
}

/** Returns the licences and notices of the packages that these source files belong to. Throws if a package has no licence file. */
export function noticesOf(inputs) {
  const folders = [...inputs, ...inputs.flatMap(inlinedIn)].flatMap(
    (path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path) ?? [],
  );
  const sections = new Set([...new Set(folders)].map(sectionOf).sort());
  const head =
    'Regionwise bundles parts of the following packages. Their licences and notices follow their names.';
  return `${[head, ...sections].join(`\n\n${'='.repeat(80)}\n`)}\n`;
}

/** A minified file may contain other packages, which only its source map names. Their installed copies have the licences. */
function inlinedIn(path) {
  if (!path.endsWith('.min.js') || !existsSync(`${path}.map`)) return [];
  const { sources } = JSON.parse(readFileSync(`${path}.map`, 'utf8'));
  return sources.flatMap((source) => /node_modules\/.*/.exec(source) ?? []);
}

function sectionOf(folder) {
  const read = (file) => readFileSync(join(folder, file), 'utf8').replaceAll('\r\n', '\n').trim();
  const { name, version, license } = JSON.parse(read('package.json'));
  const files = readdirSync(folder).sort();
  const licences = files.filter(isLicence);
  if (licences.length === 0) throw new Error(`${folder} has no licence file, so it cannot be bundled.`);
  const texts = [...licences, ...files.filter(isNotice)].map((file) => `--- ${file}\n\n${read(file)}`);
  return [`${name} ${version} (${license})`, ...texts].join('\n\n');
}
