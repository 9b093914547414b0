// Many sample people who publish their profiles.
import assert from "node:assert/strict";
import { join } from "node:path";
import { setTimeout as pause } from "node:timers/promises";
import { Home } from "./home.mjs";

/** The table's short words as job titles. @type {Record<string, string>} */
export const TITLES = {
  nurse: "nurse responsible for general care",
  teacher: "primary school teacher",
  socialworker: "social worker",
  warehouse: "warehouse worker",
  driver: "cargo vehicle driver",
  dev: "software developer",
  clerk: "office clerk",
  physio: "physiotherapist",
  gardener: "landscape gardener",
};

/** Homes that end together. */
export class Crowd {
  /** @type {Home[]} */
  homes = [];

  add() {
    this.homes.push(new Home());
    return this.homes[this.homes.length - 1];
  }

  /**
   * Publishes rows as in cases/people.tsv; further cells are options of the profile. Three nodes start at a time, and unless they
   * are to stay, they run only until the keeper's node has the profiles.
   * @param {string[][]} rows
   * @param {{keeper: Home, school: Home, stay?: boolean}} parties
   */
  async publish(rows, { keeper, school, stay }) {
    const all = [];
    for (let at = 0; at < rows.length; at += 3) {
      const expected = keeper.run("status").index.summaries + rows.slice(at, at + 3).length;
      const running = rows.slice(at, at + 3).map(async ([occupation, town, , badge, skills, ...options]) => {
        const home = this.add();
        if (badge) {
          const file = join(home.folder, "badge.json");
          school.run("issue", "--to", home.run("status").did, "--skill", badge, "--level", "4", "--out", file);
          await home.ask("import", file);
        }
        const claims = [TITLES[occupation] ?? occupation, ...skills.split(",")].flatMap((name) => ["--claim", `${name}=3`]);
        // The gazetteer lacks Weyhe, so that nurse enters the next town, as the error advises.
        await home.ask("profile", "--town", `${town.replace("Weyhe", "Syke")}, Germany`, ...claims, ...options);
        await home.ask("publish");
        return home.up(...keeper.listen);
      });
      const started = await Promise.all(running);
      for (const end = Date.now() + 30_000; keeper.run("status").index.summaries < expected; await pause(100)) {
        assert.ok(Date.now() < end, "the profiles arrive");
      }
      if (!stay) await Promise.all(started.map((home) => home.end()));
      all.push(...started);
    }
    return all;
  }

  end() {
    return Promise.all(this.homes.map((home) => home.end()));
  }
}
