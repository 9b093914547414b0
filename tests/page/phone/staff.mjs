// A hosted employer's live staff map, and employees who have only its link. Everybody is sample data.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { accessible, browser, scan, shot } from "../visit.mjs";
import { course, founded, Setting } from "../workspace.mjs";
import { Phone } from "./phone.mjs";

const TABLE = "Job Title,Skills,Headcount\nStaff Nurse,infection control,6\nHospital Porter,,2\nBand 4 Associate,,3\n";
const setting = new Setting();
const chromium = await browser("--ignore-certificate-errors");

after(async () => {
  await chromium.close();
  await setting.end();
});

test("employees without an account are counted, and one ends her consent", async () => {
  await setting.start();
  const guild = await (await setting.hub()).up();
  const marta = await founded(setting, guild, "Sample Hospital", "Marta");
  await marta.api("/pickups", course(["Ada", "Ben"].map((name) => ({ name: `${name} Sample`, email: `${name}@example.org` }))));
  const context = await chromium.newContext({ locale: "en-GB", ignoreHTTPSErrors: true });
  await context.addCookies([...marta.cookies].map(([name, value]) => ({ name, value, url: guild.work, secure: true })));
  const desk = await context.newPage();
  await desk.goto(`${guild.work}/staff`);
  await desk.getByLabel("Staff table (CSV or Excel)").setInputFiles({ name: "staff.csv", mimeType: "text/csv", buffer: Buffer.from(TABLE) });
  await desk.getByRole("button", { name: "Upload the table" }).click();
  await desk.getByText("People in your table: 11").waitFor();
  const link = await desk.locator("#staff-link").innerText();
  await desk.getByText("QR code").click();
  assert.equal(await scan(desk), link);

  /** @param {string} address */
  async function agree(address) {
    const phone = await Phone.open(chromium, link);
    await phone.signIn(address, setting.codes(address));
    await phone.fill("Add a skill or your job", "carry out wound care");
    await phone.fill("Add a certificate or licence by its name", "Manual Handling");
    await phone.press("Add to the list");
    await phone.look("staff-consent");
    await phone.press("Count me for a year");
    await phone.awaits("/seen-by", /You are counted until/);
    return phone;
  }
  for (const address of ["one", "two", "three", "four"]) await (await agree(`${address}@example.org`)).close();
  const phone = await agree("five@example.org");
  await phone.look("staff-privacy");

  await desk.goto(`${guild.work}/staff`);
  assert.match(await desk.getByRole("row", { name: "carry out wound care" }).innerText(), /5–11\s+0\s+2\s+<5\s+5\+/);
  await accessible(desk);
  await shot(desk, "book-staff-map");

  await desk.getByLabel("Band 4 Associate").and(desk.locator("input[type=text]")).fill("healthcare assistant");
  await desk.getByRole("button", { name: "Save names" }).click();
  await desk.locator("#staff-occupations").getByRole("row", { name: /healthcare assistant.* 3 / }).waitFor();
  await desk.getByRole("link", { name: "Plan with these numbers" }).click();
  await desk.locator("#role").fill("carry out wound care");
  await desk.locator("button.main-action").click();
  await desk.getByRole("row", { name: /carry out wound care.* 5 .*5 .*No course/ }).waitFor();

  await phone.press("End my consent");
  await phone.awaits("/seen-by", /your list is deleted/);
  assert.equal((await marta.api("/workforce/staff")).consents, 5);
  await phone.close();
});
