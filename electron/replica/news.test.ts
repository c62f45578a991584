import { describe, expect, it } from 'vitest';
import { News } from './news.ts';

const at = (applied: number) => ({ applied, damaged: false });

describe("StatusThrottle", () => {
  it("is due after every change", () => {
    const news = new News();
    expect([1, 2, 3, 1].map((applied) => news.isDue(at(applied)))).toEqual([true, true, true, true]);
    expect(news.isDue({ applied: 1, damaged: true })).toBe(true);
  });

  it("is due every 120th call while nothing changes", () => {
    const news = new News();
    const told = Array.from({ length: 241 }, () => news.isDue(at(1)));
    expect(told.flatMap((isDue, time) => (isDue ? [time] : []))).toEqual([0, 120, 240]);
  });

  it("is due again after a reset", () => {
    const news = new News();
    news.isDue(at(1));
    news.forget();
    expect([news.isDue(at(1)), news.isDue(at(1))]).toEqual([true, false]);
  });
});
