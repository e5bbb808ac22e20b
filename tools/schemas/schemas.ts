/** The JSON Schemas of our own files, by file name, for editors and tools that do not run Regionwise. */
import { readFileSync } from 'node:fs';
import { planTree } from '#core/input/formats/plan/keys';
import { scenarioTree } from '#core/input/formats/scenario/keys';
import { settingsTree } from '#core/input/formats/settings/keys';
import { jsonSchema } from './json-schema';

const { repository }: { repository: { url: string } } = JSON.parse(readFileSync('package.json', 'utf8'));
/** Only a name for the schemas: nothing is fetched from there. */
const home = repository.url
  .replace('github.com', 'raw.githubusercontent.com')
  .replace(/\.git$/, '/main/schemas');

export function schemas(): ReadonlyMap<string, string> {
  const files = [
    { name: 'plan.schema.json', tree: planTree, title: 'Regionwise plan' },
    { name: 'scenario.schema.json', tree: scenarioTree, title: 'Regionwise scenario' },
    { name: 'settings.schema.json', tree: settingsTree, title: 'Regionwise settings' },
  ];
  return new Map(
    files.map(({ name, tree, title }) => {
      const text = JSON.stringify(jsonSchema(tree, `${home}/${name}`, title), undefined, 2);
      return [name, `${text}\n`];
    }),
  );
}
