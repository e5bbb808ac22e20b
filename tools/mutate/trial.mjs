// Records where each mutant would change a value, and then tries a mutant on those tests.

/**
 * Runs a part of the suite without a mutant, and returns it with its steps. A part is a `file` or a `phase`, in a `tier`.
 * A test that fails is left out, such as one that reads the sources as text.
 */
export async function recorded(runner, part) {
  const { failures, steps, leftOut = [] } = await runner.run(part);
  for (const failure of failures)
    console.log(`This fails without a bug, and is left out: ${part.file ?? part.phase}: ${failure}`);
  return { ...part, leftOut, steps: steps.filter(({ title }) => !failures.includes(title)) };
}

/** Runs the tests in which a mutant changes a value, the near and cheap ones first, until one fails. */
export async function tried(runner, { file, index }, records, capSeconds) {
  const words = new Set(file.split(/\W/));
  const rank = ({ name, seconds }) =>
    seconds / 3 ** name.split(/\W/).filter((word) => words.has(word)).length;
  const parts = records.flatMap((record) => affectedPart(record, index)).sort((a, b) => rank(a) - rank(b));
  if (parts.length === 0) return { outcome: 'unreached', detail: 'it changes no value' };
  let [spentSeconds, ran] = [0, 0];
  for (const part of parts) {
    if (spentSeconds + part.seconds > capSeconds) continue;
    [spentSeconds, ran] = [spentSeconds + part.seconds, ran + 1];
    const { failures, isEndless } = await runner.run(part, index, 30 + 10 * part.seconds);
    if (failures.length === 0) continue;
    // The same tests must pass without the bug, because one may depend on a test that was left out.
    const titles = part.titles.slice(0, part.titles.indexOf(failures[0]) + 1 || undefined);
    const control = await runner.run({ ...part, titles });
    runner.stop();
    if (control.failures.length === 0)
      return { outcome: isEndless ? 'endless' : 'caught', detail: part.name };
  }
  return {
    outcome: ran < parts.length ? 'capped' : 'survived',
    detail: `${ran} of ${parts.length} files ran`,
  };
}

/** Returns the tests of a record in which a mutant changes a value, with their time. A change in a hook concerns them all. */
function affectedPart({ file, phase, tier, steps }, index) {
  const affected = steps.filter(({ changed }) => changed.includes(index));
  if (affected.length === 0) return [];
  const isWhole = affected.some(({ title }) => title === undefined);
  const needed = steps.filter(
    ({ title, changed }) => isWhole || title === undefined || changed.includes(index),
  );
  return {
    file,
    phase,
    tier,
    name: file ?? `the phase ${phase}`,
    titles: needed.flatMap(({ title }) => title ?? []),
    seconds: needed.reduce((sum, { seconds }) => sum + seconds, 0),
  };
}
