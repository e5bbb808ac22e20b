// Written by `npm run calibrate` from measured applications. Do not edit.
// tools/calibrate/applications/factors.ts gives the method.
export const applicationFactors = {
  "tidb": {
    "typical": {
      "low": 1,
      "mid": 1.8,
      "high": 3.5
    },
    "heavy": {
      "low": 2,
      "mid": 3.5,
      "high": 6.4
    },
    "unknown": {
      "low": 1,
      "mid": 3.2,
      "high": 6.4
    }
  },
  "tikv": {
    "typical": {
      "low": 1,
      "mid": 1.4,
      "high": 3.3
    },
    "heavy": {
      "low": 1.2,
      "mid": 2.4,
      "high": 4.9
    },
    "unknown": {
      "low": 1,
      "mid": 2.4,
      "high": 4.9
    }
  }
} as const;
