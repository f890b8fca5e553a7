// This file is only compiled, to check the declarations.
import {group, JobError, mr, Results} from '..';

export async function wordCount(): Promise<Results<number>> {
  const keys: string[] = await group<string>('books').store.get(null);
  return mr.exec<string, number, number>({
    data: 'books',
    keys,
    map: (name, text) => text.split(' ').map((word): [string, number] => [word, 1]),
    compact: (word, counts) => counts.reduce((a, b) => a + b),
    reduce: async (word, counts) => ({[word]: counts.length}),
  });
}

group('ncdc').mr.exec({map: (key, value) => [{[key]: value}], out: 'copy'}, (error, results) => {
  const code: number | null = error instanceof JobError ? error.exitCode : results.counters['books'];
  return code;
});

// @ts-expect-error: exec has no parameter "reducer".
mr.exec({data: 'books', map: () => null, reducer: () => null});
