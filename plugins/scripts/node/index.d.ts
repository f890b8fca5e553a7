/** A value that JSON can carry. Any other value, such as NaN, undefined, a Map or a Date, fails the job. */
export type Json = null | boolean | number | string | Json[] | {[name: string]: Json};

/** A key. Numbers are compared by value, and the string '1' is not the number 1. */
export type Key = null | boolean | number | string | Key[];

/** The pairs that a function returns: one object, or an array of objects and of the faster [key, value] arrays. */
export type Pairs<V> = {[key: string]: V} | Array<{[key: string]: V} | [Key, V]> | null | undefined | void;

/** The result of `reduce` or `compact`. A string, number or boolean is the new value of the function's key. */
export type Reduced<V> = Pairs<V> | Extract<V, string | number | boolean>;

export type Callback<T> = (error: Error | null, result: T) => void;

/** Where jobs run. */
export interface Settings {
  /** The cluster, as for `--masters`. The default is JANGADA_MASTERS; without it, jobs run on this machine. */
  masters?: string;
  /** The location of the named data sets, as for `--warehouse`. */
  warehouse?: string;
  /** The interpreter on the workers. The default is `node`, or this interpreter without a cluster. */
  node?: string;
  /**
   * Identifies one `exec`, `put` or `putAll` on a cluster. A second call with it waits for the first job, and returns its
   * result. A different job with the same token is refused. Reads ignore it.
   */
  token?: string;
  /** How many milliseconds to wait for a leader without progress. It does not limit how long a job may run. */
  clientTimeout?: number;
  /** The priority of the jobs, as for `--priority`. The default is `normal`. */
  priority?: 'low' | 'normal' | 'high' | 'urgent';
  /** Further options of `jangada run`, such as `['--reduce-tasks', '8']`. */
  options?: string[];
}

/**
 * A job. Its functions travel as their source text, so they cannot use the variables around them. They can use
 * `require`, `context`, `secret(name)`, and `count(name, amount)`, which adds to a counter. They may return promises.
 *
 * `In` is the type of the stored values, `Mid` that of the values from `map`, and `Out` that of the results.
 */
export interface Exec<In = any, Mid = any, Out = any> extends Settings {
  /** The name of the data set to read. */
  data: string;
  /** The keys to read. The default is all keys. A missing key fails the job. */
  keys?: Key[] | null;
  /** Transforms one stored object into any number of pairs. */
  map: (key: string, value: In) => Pairs<Mid> | Promise<Pairs<Mid>>;
  /** Merges some values of a key before the shuffle. It must not change the result of `reduce`. */
  compact?: (key: any, values: Mid[]) => Reduced<Mid> | Promise<Reduced<Mid>>;
  /** Computes the result from all values of a key. Without it, the result consists of the pairs from `map`. */
  reduce?: (key: any, values: Mid[]) => Reduced<Out> | Promise<Reduced<Out>>;
  /** The data set that the result replaces. Each key must occur once. */
  out?: string;
  /** Whether workers keep intermediate data in memory while they have room. */
  memory?: boolean;
  /** How often map and reduce run. The result of each round is the input of the next. The default is 1. */
  rounds?: number;
  /** The value of the variable `context` in the functions. */
  context?: Json;
  /** Files and directories for the functions, each as PATH or PATH#NAME, such as `['stem.js', 'node_modules']`. */
  files?: string[];
  /** The names of your secrets whose values the functions get from `secret(name)`. */
  secrets?: string[];
  /** Whether to return the result, which may have 64 MiB. Set it to false for a larger result that goes to `out`. */
  collect?: boolean;
  /** Set it to false if `map` may return other pairs when it runs again, as with web requests or random numbers. */
  deterministic?: boolean;
  /** The name of the job in the console. */
  name?: string;
}

/** The result of a job: one object for each pair, sorted by key. */
export type Results<Out = any> = Array<{[key: string]: Out}> & {readonly counters: {[name: string]: number}};

/** Reports that a job has failed or was refused. */
export class JobError extends Error {
  /** The exit code of `jangada run`, or null if it could not be started or was killed. */
  readonly exitCode: number | null;
}

export const mr: {
  exec<In = any, Mid = any, Out = any>(config: Exec<In, Mid, Out>): Promise<Results<Out>>;
  exec<In = any, Mid = any, Out = any>(config: Exec<In, Mid, Out>, callback: Callback<Results<Out>>): void;
};

/** A named data set. Each call of its store runs a small job, so put many objects at once. */
export interface Group<V = any> {
  mr: {
    exec<Mid = any, Out = any>(config: Omit<Exec<V, Mid, Out>, 'data'>): Promise<Results<Out>>;
    exec<Mid = any, Out = any>(config: Omit<Exec<V, Mid, Out>, 'data'>, callback: Callback<Results<Out>>): void;
  };
  store: {
    /** Adds or replaces one object, and creates the data set if necessary. */
    put(value: V, key: string): Promise<V>;
    put(value: V, key: string, callback: Callback<V>): void;
    /** Adds or replaces many objects atomically. */
    putAll(objects: {[key: string]: V} | Map<string, V>): Promise<void>;
    putAll(objects: {[key: string]: V} | Map<string, V>, callback: Callback<void>): void;
    /** Returns the value of a key, or fails if it is missing. With null, returns all keys. */
    get(key: string): Promise<V>;
    get(key: null): Promise<string[]>;
    get(key: string, callback: Callback<V>): void;
    get(key: null, callback: Callback<string[]>): void;
  };
}

/** Returns the data set with a name, which need not exist yet. */
export function group<V = any>(name: string, settings?: Settings): Group<V>;
