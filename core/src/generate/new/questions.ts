/** Lists the questions of `new`. */
import { type Template, tr } from '../../base/messages/message';
import { choice, type QuestionDefinition } from './question';
import { defaultCopies, type StarterRequirements } from './wishes';

/** A function that builds a question from the answers to the earlier questions. */
type QuestionBuilder = (earlierAnswers: Partial<StarterRequirements>) => Omit<QuestionDefinition, 'id'>;

const choiceWithDetail = (value: string, detail: Template) => choice(value, undefined, detail);

/** The questions, in the order in which they are asked. */
export const questions: Readonly<Record<Exclude<keyof StarterRequirements, 'dataKind'>, QuestionBuilder>> = {
  platform: () => ({
    title: tr('Where will TiDB run?'),
    choices: [
      {
        value: 'tiup',
        label: tr('Machines, with TiUP'),
        detail: tr('a topology.yaml for tiup cluster deploy'),
      },
      {
        value: 'kubernetes',
        label: tr('Kubernetes, with TiDB Operator'),
        detail: tr('a TidbCluster for kubectl apply'),
      },
    ],
    suggested: 'tiup',
  }),
  machines: ({ platform }) => ({
    title: tr('How many machines?'),
    choices: [
      choiceWithDetail('3', tr('everything on each: the fewest that can lose a machine')),
      choiceWithDetail('6', tr('3 for SQL and PD, 3 for data')),
      choiceWithDetail('9', tr('3 for SQL and PD, 6 for data')),
      choiceWithDetail('1', tr('to try it out')),
    ],
    suggested: '3',
    hint:
      platform === 'kubernetes'
        ? tr('Choose, or type another number')
        : tr('Choose, or type another number or the addresses: 10.0.1.1, 10.0.1.2, …'),
  }),
  zones: ({ machines }) => ({
    title: tr('In how many zones are they?'),
    choices: [
      choiceWithDetail('1', tr('one data centre, or not sure')),
      choiceWithDetail('2', tr('one zone would hold two of the three replicas')),
      choiceWithDetail('3', tr('a whole zone may fail')),
    ].filter(({ value }) => Number(value) <= (machines?.count ?? defaultCopies)),
    suggested: '1',
    hint: tr('Choose, or type another number or the names: eu-1a, eu-1b, eu-1c'),
  }),
  survive: ({ machines, zones }) => {
    // `defaultCopies` is 3, the fewest machines or zones that can survive the loss of one.
    const hasTooFewMachines = (machines?.count ?? 0) < defaultCopies;
    const hasEnoughZones = (zones?.count ?? 0) >= defaultCopies;
    const zonesDetail = hasEnoughZones ? undefined : tr('takes three zones');
    const machinesDetail = hasTooFewMachines ? tr('takes three machines') : undefined;
    const nothing = choice('nothing', tr('Nothing: this is a trial'));
    const widestSurvivable = hasEnoughZones ? 'zone' : 'machine';
    return {
      title: tr('What may fail while it keeps serving?'),
      choices: [
        choice('zone', tr('Any one zone'), zonesDetail),
        choice('machine', tr('Any one machine'), machinesDetail),
        ...(hasTooFewMachines ? [nothing] : []),
      ],
      suggested: hasTooFewMachines ? 'nothing' : widestSurvivable,
    };
  },
  data: () => ({
    title: tr('How large is the data in MySQL?'),
    choices: ['100 GB', '500 GB', '2 TB', '10 TB'].map((amount) => choice(amount)),
    suggested: '500 GB',
    hint: tr('Data and indexes of all tables. Choose, or type another amount: 750 GB'),
  }),
};
