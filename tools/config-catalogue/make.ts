/** `npm run catalogue` compiles `keys.jsonl` and `zh-cn.json` into the core's tables of settings. */
import { writeFileSync } from 'node:fs';
import { meaningsOf, type PackedChinese, valuesOf } from '#core/input/schemas/config/packed';
import { compile } from './compile';
import { chinesePath, readChinese, readKeys } from './read';

const folder = 'core/src/input/schemas/config/generated';

function make(): void {
  const table = compile(readKeys());
  const { meanings, values } = readChinese();
  const missing = meaningsOf(table).filter((english) => meanings[english] === undefined);
  if (missing.length > 0) {
    console.error(`Translate these meanings in ${chinesePath}:\n${missing.join('\n')}`);
    process.exitCode = 1;
    return;
  }
  const chinese: PackedChinese = {
    meanings: translated(meaningsOf(table), meanings).map(([, told]) => told),
    values: Object.fromEntries(translated(valuesOf(table), values)),
  };
  write('config', 'catalogueText', table);
  write('config-chinese', 'chineseText', chinese);
}

function translated(
  sentences: readonly string[],
  chinese: Readonly<Record<string, string>>,
): (readonly [string, string])[] {
  return sentences.flatMap((english) => {
    const told = chinese[english];
    return told === undefined ? [] : [[english, told] as const];
  });
}

/** Data as text: a bundle holds it unread until it is asked for. */
function write(file: string, name: string, data: unknown): void {
  const text = JSON.stringify(data);
  const quoted = `'${text.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;
  const source = `// Made by tools/config-catalogue/make.ts.\nexport const ${name} =\n  ${quoted};\n`;
  writeFileSync(`${folder}/${file}.ts`, source);
}

make();
