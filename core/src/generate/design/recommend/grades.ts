/** Grades machines by TiDB's documentation: fit for production, for tests, or for neither. */

import { localDisks } from '../../../base/facts/aws';
import { advisedShapes, advisedStoreBytes, testShapes } from '../../../base/facts/hardware';
import { type Message, message, tr } from '../../../base/messages/message';
import { printBytes } from '../../../base/units/print';
import type { CatalogueMachine } from '../../../input/formats/plan/plan';
import { componentNames, roleOf } from '../../../model/sizing/components';
import type { Arrangement } from '../arrangements';
import type { Found } from '../attempt';
import type { Hardware, Role } from '../catalogue';
import { nodesOn } from '../sharing';
import { type Grade, grades, isForTests, isOnAws, type Wish } from '../wish';

const messages = {
  tests: tr(
    '{name} has {cores} cores and {memory}. TiDB’s documentation asks for {leastCores} cores and {leastMemory} in production.',
  ),
  any: tr(
    '{name} has {cores} cores and {memory}, too little even for tests. Production takes {leastCores} cores and {leastMemory}.',
  ),
  large: tr('A TiKV store has {disk} of disk. TiDB’s documentation advises at most 4 TB.'),
  local: tr(
    'TiKV is on local disks, which EKS wipes when it rebuilds a Node. TiDB Operator’s guide advises EBS.',
  ),
};

type Shape = Pick<Hardware, 'cpuCores' | 'memoryBytes'>;

/** The production minimum for Write and Compute Nodes. Source: TiDB documentation, hardware-and-software-requirements. */
const tiflashOnS3: Shape = { cpuCores: 32, memoryBytes: 64e9 };

/** The reason why a machine is not fit for production, and the grade that it reaches. */
interface GradeProblem {
  readonly grade: Grade;
  readonly reason: Message;
}

function sizeProblem(role: Role, machine: Shape, isOnS3: boolean): GradeProblem | undefined {
  const has = (shape: Shape) =>
    machine.cpuCores >= shape.cpuCores && machine.memoryBytes >= shape.memoryBytes;
  const least = role === 'tiflash' && isOnS3 ? tiflashOnS3 : advisedShapes.physical[role];
  if (has(least)) return undefined;
  const grade = has(testShapes[role]) ? 'tests' : 'any';
  const reason = message(messages[grade], {
    name: componentNames[role],
    cores: machine.cpuCores,
    memory: printBytes(machine.memoryBytes, machine.memoryBytes % 1024 ** 3 === 0 ? 'binary' : 'decimal'),
    leastCores: least.cpuCores,
    leastMemory: printBytes(least.memoryBytes, 'decimal'),
  });
  return { grade, reason };
}

function gradeProblemOf(
  wish: Wish,
  { tiflash }: Arrangement,
  role: Role,
  machine: CatalogueMachine,
): GradeProblem | undefined {
  const small = sizeProblem(role, machine, Boolean(tiflash?.computeNodes));
  const storeBytes = machine.diskBytes / nodesOn(wish, role, machine);
  if (small !== undefined || role !== 'tikv') return small;
  // Source: TiDB Operator documentation, deploy-on-aws-eks.
  if (isOnAws(wish) && wish.options.platform === 'kubernetes' && machine.name in localDisks)
    return { grade: 'tests', reason: message(messages.local) };
  if (storeBytes <= advisedStoreBytes) return undefined;
  return { grade: 'tests', reason: message(messages.large, { disk: printBytes(storeBytes, 'decimal') }) };
}

/** Returns the machines that reach `wish.grade` for a role. If none does, returns those of the best available grade. */
export function graded(
  wish: Wish,
  arrangement: Arrangement,
  role: Role,
  machines: readonly CatalogueMachine[],
): readonly CatalogueMachine[] {
  if (wish.grade === undefined) return machines;
  const ranks = machines.map((one) =>
    grades.indexOf(gradeProblemOf(wish, arrangement, role, one)?.grade ?? 'production'),
  );
  const worst = Math.max(grades.indexOf(wish.grade), Math.min(...ranks));
  return machines.filter((_, at) => (ranks[at] ?? 0) <= worst);
}

/**
 * Returns why the machines of a design are not fit for production. Today's nodes may be Pods, which are smaller than
 * their machines, so they only need the minimum for tests.
 */
export function gradeProblemsOf(wish: Wish, { candidate, design }: Found): GradeProblem[] {
  return design.nodes.flatMap(({ component, each: { cores, memoryBytes } }) => {
    const role = roleOf(component);
    const machine = candidate?.nodes[role]?.machine;
    if (candidate && machine) return gradeProblemOf(wish, candidate, role, machine) ?? [];
    const flaw = sizeProblem(role, { cpuCores: cores, memoryBytes }, component !== role);
    return flaw?.grade === 'any' ? flaw : [];
  });
}

/** Returns the grade that the machines of a recommended design must have. */
export function wantedGrade(wish: Wish): Grade {
  return isForTests(wish) ? 'tests' : 'production';
}

/** Returns the flaws that the wish does not accept. A test cluster accepts machines for tests. */
export function unacceptedGradeProblems(wish: Wish, found: Found): GradeProblem[] {
  return gradeProblemsOf(wish, found).filter(({ grade }) => grade !== wantedGrade(wish));
}
