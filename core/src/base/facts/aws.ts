/**
 * Lists the AWS instance types that suit TiDB, and AWS's list prices in USD. `docs/reference/design.md` credits the
 * sources.
 */

/** The source of a price, and the date on which the price was valid. */
export interface PriceOrigin {
  readonly source: string;
  /** `YYYY-MM-DD`. */
  readonly date: string;
}

/** The AWS region to which the prices apply. */
export const awsRegion = 'us-east-1';

/** The source of each kind of price in this file. */
export const awsOrigins = {
  /**
   * From `pkg/providers/pricing/zz_generated.pricing_aws.go` at commit 031e72b of the repository in `source`. That
   * file is generated from AWS's Price List.
   */
  instances: { source: 'aws/karpenter-provider-aws', date: '2026-01-19' },
  /**
   * From a third party's public extract of the Price List's section AmazonEC2. The cost tool Infracost has the same
   * figures in its test of EBS volumes.
   */
  volumes: { source: 'AWS Price List (extract)', date: '2026-09-25' },
  /** From the same extract, section AmazonS3. */
  s3: { source: 'AWS Price List (extract)', date: '2026-09-26' },
  /**
   * From `net.intra.region` and `net.inter.region` in `hardware/profiles/pricing/aws`, at commit b544f7c of the
   * repository in `source`.
   */
  traffic: { source: 'Netflix-Skunkworks/service-capacity-modeling', date: '2025-01-30' },
} satisfies Record<string, PriceOrigin>;

/** The cores of each size of an instance type. */
const coresBySize = {
  large: 2,
  xlarge: 4,
  '2xlarge': 8,
  '4xlarge': 16,
  '8xlarge': 32,
  '12xlarge': 48,
  '16xlarge': 64,
  '24xlarge': 96,
  '32xlarge': 128,
} as const;

interface InstanceType {
  readonly cores: number;
  readonly memoryGib: number;
  readonly localGib: number;
  readonly hourly: number;
}

/** Returns every size of a family without local disks. Within a family, memory and price are proportional to the cores. */
function sizesOf<Family extends string>(family: Family, gibPerCore: number, hourlyPerCore: number) {
  const types = Object.entries(coresBySize).map(([size, cores]) => [
    `${family}.${size}`,
    { cores, memoryGib: cores * gibPerCore, localGib: 0, hourly: Number((cores * hourlyPerCore).toFixed(4)) },
  ]);
  return Object.fromEntries(types) as Record<`${Family}.${keyof typeof coresBySize}`, InstanceType>;
}

/**
 * Instance types with their hourly prices. All are Intel, because sizing counts cores and does not distinguish
 * processors. `localGib` is the size of the local disks, from the hardware profiles in Netflix's repository above.
 */
export const awsInstances = {
  ...sizesOf('c6i', 2, 0.0425),
  ...sizesOf('m6i', 4, 0.048),
  ...sizesOf('r6i', 8, 0.063),
  'm6id.4xlarge': { cores: 16, memoryGib: 64, localGib: 885, hourly: 0.9492 },
  'm6id.8xlarge': { cores: 32, memoryGib: 128, localGib: 1770, hourly: 1.8984 },
  'i4i.4xlarge': { cores: 16, memoryGib: 128, localGib: 3492, hourly: 1.373 },
} as const;

/**
 * The IOPS of the local disks for blocks of 4 KiB, from the same profiles. The profiles state no bandwidth, so callers
 * use `writes` times 4 KiB as a lower bound.
 */
export const localDisks = {
  'm6id.4xlarge': { reads: 268_332, writes: 134_168 },
  'm6id.8xlarge': { reads: 536_664, writes: 268_336 },
  'i4i.4xlarge': { reads: 400_000, writes: 220_000 },
} as const;

/** The monthly prices of a gp3 volume. Only IOPS and MiB/s above the free amounts are charged. */
export const gp3 = { perGib: 0.08, perIops: 0.005, freeIops: 3000, perMibps: 0.04, freeMibps: 125 } as const;

/** The monthly price of a GiB in S3 Standard, for the first 50 TB. Larger amounts cost a little less. */
export const s3PerGib = 0.023;

/** The price of sending a GiB between two zones or regions, for the sender and the receiver together. */
export const awsTrafficPerGib = 0.02;

/** The list prices of services in the notation of a plan's `prices`. */
export const awsPlanPrices = { traffic: `${awsTrafficPerGib} USD/GiB`, s3: `${s3PerGib} USD/GiB/month` };

/** The hours of a billed month: a twelfth of 365 days. */
export const hoursPerMonth = 730;
