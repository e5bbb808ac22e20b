/** Defines the kinds of quantity in plans and formulas, such as sizes, durations and prices, with their units. */

/** The exponent of each base unit in a quantity. Bytes per second has `bytes: 1` and `seconds: -1`. */
export interface Exponents {
  readonly bytes: number;
  readonly seconds: number;
  readonly cores: number;
  readonly usd: number;
}

function powers(nonZero: Partial<Exponents>): Exponents {
  return { bytes: 0, seconds: 0, cores: 0, usd: 0, ...nonZero };
}

export const dimensionless = powers({});

export function sameExponents(a: Exponents, b: Exponents): boolean {
  return a.bytes === b.bytes && a.seconds === b.seconds && a.cores === b.cores && a.usd === b.usd;
}

/** Returns the exponents of the product of two quantities, or of their quotient if `sign` is -1. */
export function combineExponents(a: Exponents, b: Exponents, sign: 1 | -1): Exponents {
  return {
    bytes: a.bytes + sign * b.bytes,
    seconds: a.seconds + sign * b.seconds,
    cores: a.cores + sign * b.cores,
    usd: a.usd + sign * b.usd,
  };
}

/** Returns the exponents of a quantity that is raised to a power. */
export function raiseExponents(a: Exponents, power: number): Exponents {
  // Adding zero turns -0 into 0.
  return {
    bytes: a.bytes * power + 0,
    seconds: a.seconds * power + 0,
    cores: a.cores * power + 0,
    usd: a.usd * power + 0,
  };
}

/** One kind of quantity that a plan can hold. */
export interface Dimension {
  readonly exponents: Exponents;
  /** The unit in which values of this dimension are stored. */
  readonly canonical: string;
  /** True if a number without a unit is valid. Otherwise only 0 may omit the unit. */
  readonly isUnitOptional: boolean;
  /** True if the number may end in one of the `multipliers`, as in `40k`. */
  readonly allowsMultiplier?: boolean;
  /** The usual units, for completion and for suggestions. */
  readonly units: readonly string[];
  readonly example: string;
}

/** The suffixes that abbreviate large counts. `m` is excluded: it means a minute here, and a thousandth in Kubernetes. */
export const multipliers: Readonly<Record<string, bigint>> = {
  k: 1000n,
  K: 1000n,
  M: 1_000_000n,
  million: 1_000_000n,
  billion: 1_000_000_000n,
  千: 1000n,
  万: 10_000n,
  百万: 1_000_000n,
  千万: 10_000_000n,
  亿: 100_000_000n,
};

const sizeUnits = ['GB', 'TB', 'MB', 'PB', 'kB', 'B', 'GiB', 'TiB', 'MiB', 'PiB', 'KiB'] as const;

/**
 * The kinds of quantity. Some have equal exponents, such as `share` and `count`, or `growth` and `frequency`. They are
 * separate kinds because different units and values make sense for them.
 */
export const dimensions = {
  bytes: {
    exponents: powers({ bytes: 1 }),
    canonical: 'B',
    isUnitOptional: false,
    units: sizeUnits,
    example: '500 GB',
  },
  duration: {
    exponents: powers({ seconds: 1 }),
    canonical: 'ms',
    isUnitOptional: false,
    units: ['s', 'min', 'h', 'days', 'ms', 'weeks', 'months', 'years', 'us'],
    example: '30 s',
  },
  byteRate: {
    exponents: powers({ bytes: 1, seconds: -1 }),
    canonical: 'B/s',
    isUnitOptional: false,
    units: [
      ...sizeUnits.map((unit) => `${unit}/s`),
      'Gbit/s',
      'Mbit/s',
      ...sizeUnits.map((unit) => `${unit}/day`),
      ...sizeUnits.map((unit) => `${unit}/h`),
    ],
    example: '500 MB/s',
  },
  share: { exponents: dimensionless, canonical: '', isUnitOptional: true, units: ['%'], example: '70 %' },
  factor: { exponents: dimensionless, canonical: '', isUnitOptional: true, units: ['%'], example: '1.4' },
  count: {
    exponents: dimensionless,
    canonical: '',
    isUnitOptional: true,
    allowsMultiplier: true,
    units: [],
    example: '2e9',
  },
  cores: {
    exponents: powers({ cores: 1 }),
    canonical: 'cores',
    isUnitOptional: true,
    units: ['cores'],
    example: '16',
  },
  rate: {
    exponents: powers({ seconds: -1 }),
    canonical: '/s',
    isUnitOptional: true,
    allowsMultiplier: true,
    units: ['/s', '/min', '/h'],
    example: '10000',
  },
  growth: {
    exponents: powers({ seconds: -1 }),
    canonical: '/year',
    isUnitOptional: false,
    units: ['%/year', '%/month', '%/week', '%/day'],
    example: '20 %/year',
  },
  frequency: {
    exponents: powers({ seconds: -1 }),
    canonical: '/year',
    isUnitOptional: false,
    units: ['/year', '/month', '/day'],
    example: '0.02/year',
  },
  nodePrice: {
    exponents: powers({ usd: 1, seconds: -1 }),
    canonical: 'USD/h',
    isUnitOptional: false,
    allowsMultiplier: true,
    units: ['USD/h', 'USD/month', 'USD/day', 'USD/year'],
    example: '1.2 USD/h',
  },
  oneTimePrice: {
    exponents: powers({ usd: 1 }),
    canonical: 'USD',
    isUnitOptional: false,
    allowsMultiplier: true,
    units: ['USD'],
    example: '9000 USD',
  },
  trafficPrice: {
    exponents: powers({ usd: 1, bytes: -1 }),
    canonical: 'USD/GB',
    isUnitOptional: false,
    units: ['USD/GB', 'USD/GiB', 'USD/TB'],
    example: '0.01 USD/GB',
  },
  storagePrice: {
    exponents: powers({ usd: 1, bytes: -1, seconds: -1 }),
    canonical: 'USD/GB/month',
    isUnitOptional: false,
    units: ['USD/GB/month', 'USD/GiB/month', 'USD/TB/month'],
    example: '0.023 USD/GB/month',
  },
} as const satisfies Readonly<Record<string, Dimension>>;

export type DimensionName = keyof typeof dimensions;
