// The way to the screens that are in no role's menu.

/**
 * Opens an entry of "More tools".
 * @param {import("playwright-core").Page} page
 * @param {string} name
 */
export async function tool(page, name) {
  await page.goto(new URL("/tools", page.url()).href);
  await page.getByRole("main").getByRole("link", { name, exact: true }).click();
}
