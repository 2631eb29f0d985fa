/* A complete loop for pvg_next(). It installs or updates the custom resources of a file, through `kubectl proxy`.
 *
 *   cc loop.c -o loop $(pkg-config --cflags --libs pravegagen libcjson libcurl)
 *   kubectl proxy &
 *   ./loop http://localhost:8001 streams cluster.yaml
 *
 * It answers a query with a plain GET, so its plans check only the readiness of the pods. */
#define _GNU_SOURCE /* NOLINT(bugprone-reserved-identifier): it selects asprintf(). */
#include <cjson/cJSON.h>
#include <ctype.h>
#include <curl/curl.h>
#include <err.h>
#include <pravegagen/pravegagen.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <time.h>
#include <unistd.h>

enum { kMostAnswers = 4096, kLongestUrl = 2048 };

static const char *server;

static const char *text_at(const cJSON *object, const char *key) {
  const char *text = cJSON_GetStringValue(cJSON_GetObjectItemCaseSensitive(object, key));
  return text == NULL ? "" : text;
}

/* Every kind that the library uses has a regular plural. */
static void url_of(const cJSON *object, const char *query, char *url) {
  const char *version = text_at(object, "apiVersion");
  const char *space = text_at(object, "namespace");
  const char *name = text_at(object, "name");
  char kind[64] = {0};
  for (size_t i = 0; i + 1 < sizeof kind && text_at(object, "kind")[i] != '\0'; ++i) kind[i] = (char)tolower(text_at(object, "kind")[i]);
  const int stem = (int)strlen(kind) - 1;
  const char *ending = kind[stem] == 'y' ? "ies" : kind[stem] == 's' ? "es" : "s";
  (void)snprintf(url, kLongestUrl, "%s/%s/%s%s%s/%.*s%s%s%s?%s", server, strchr(version, '/') ? "apis" : "api", version,
                 *space ? "/namespaces/" : "", space, stem + (kind[stem] != 'y'), kind, ending, *name ? "/" : "", name, query);
}

/* Returns the HTTP status. The caller frees `*answer`, which is a Status object if the request has failed. */
static long send_request(const char *method, const cJSON *object, const char *query, const char *type, const cJSON *body, char **answer) {
  char url[kLongestUrl];
  url_of(object, query, url);
  size_t size = 0;
  FILE *response = open_memstream(answer, &size);
  char *content = body == NULL ? NULL : cJSON_PrintUnformatted(body);
  struct curl_slist *header = curl_slist_append(NULL, type);
  CURL *request = curl_easy_init();
  curl_easy_setopt(request, CURLOPT_URL, url);
  curl_easy_setopt(request, CURLOPT_CUSTOMREQUEST, method);
  curl_easy_setopt(request, CURLOPT_HTTPHEADER, header);
  curl_easy_setopt(request, CURLOPT_WRITEDATA, response);
  curl_easy_setopt(request, CURLOPT_TIMEOUT, 60L);
  if (content != NULL) curl_easy_setopt(request, CURLOPT_POSTFIELDS, content);
  if (curl_easy_perform(request) != CURLE_OK || fclose(response) != 0) errx(4, "no response from %s", url);
  long status = 0;
  curl_easy_getinfo(request, CURLINFO_RESPONSE_CODE, &status);
  curl_easy_cleanup(request);
  curl_slist_free_all(header);
  free(content);
  if (status >= 300 && **answer != '{') { /* The response for an unknown kind is plain text. */
    free(*answer);
    if (asprintf(answer, "{\"kind\": \"Status\", \"code\": %ld}", status) < 0) err(70, "asprintf");
  }
  return status;
}

static pvg_input perform_read(const cJSON *read) {
  char *answer = NULL;
  const cJSON *dry_run = cJSON_GetObjectItemCaseSensitive(read, "dryRun");
  if (dry_run != NULL) {
    send_request("PATCH", read, "force=true&dryRun=All&fieldManager=pravegagen", "Content-Type: application/apply-patch+yaml", dry_run,
                 &answer);
  } else {
    char query[kLongestUrl / 2];
    char *selector = curl_easy_escape(NULL, text_at(read, "labelSelector"), 0);
    (void)snprintf(query, sizeof query, "labelSelector=%s", selector);
    curl_free(selector);
    send_request("GET", read, query, "Accept: application/json", NULL, &answer);
  }
  return (pvg_input){strdup(text_at(read, "id")), answer, strlen(answer)};
}

/* Returns 0 after a conflict, which the next step resolves. */
static int perform_write(const cJSON *write) {
  const cJSON *object = cJSON_GetObjectItemCaseSensitive(write, "object");
  const char *verb = text_at(write, "verb");
  const int is_apply = strcmp(verb, "apply") == 0;
  char *answer = NULL;
  long status = 0;
  printf("%s %s/%s\n", verb, text_at(object, "kind"), text_at(object, "name"));
  if (strcmp(verb, "delete") == 0) {
    cJSON *options = cJSON_CreateObject();
    if (*text_at(object, "uid")) cJSON_AddStringToObject(cJSON_AddObjectToObject(options, "preconditions"), "uid", text_at(object, "uid"));
    cJSON_AddItemReferenceToObject(options, "propagationPolicy", cJSON_GetObjectItemCaseSensitive(write, "propagationPolicy"));
    cJSON_AddItemReferenceToObject(options, "gracePeriodSeconds", cJSON_GetObjectItemCaseSensitive(write, "gracePeriodSeconds"));
    status = send_request("DELETE", object, "", "Content-Type: application/json", options, &answer);
    if (status == 404) status = 200;
    cJSON_Delete(options);
  } else if (is_apply || strcmp(verb, "patch") == 0) {
    char query[kLongestUrl / 2];
    (void)snprintf(query, sizeof query, "fieldManager=%s%s", text_at(write, "fieldManager"), is_apply ? "&force=true" : "");
    status = send_request("PATCH", object, query,
                          is_apply ? "Content-Type: application/apply-patch+yaml" : "Content-Type: application/merge-patch+json",
                          cJSON_GetObjectItemCaseSensitive(write, "body"), &answer);
  } else {
    errx(4, "only operator mode needs the verb %s", verb);
  }
  if (status >= 300 && status != 409) errx(4, "%s", answer);
  free(answer);
  return status < 300;
}

static cJSON *call_next(const pvg_input *live, size_t live_count, const pvg_input *resources, pvg_options options) {
  pvg_result *result = NULL;
  pvg_text text = {"", 0};
  options.now = time(NULL); /* Without it, a wait never times out. */
  const pvg_status status = pvg_next(live, live_count, resources, 1, &options, &result);
  if (status != PVG_OK) errx(3, "%s %s", pvg_status_text(status), pvg_result_diagnostics_json(result, &text) == PVG_OK ? text.data : "");
  pvg_result_output(result, &text);
  cJSON *step = cJSON_ParseWithLength(text.data, text.size);
  pvg_result_free(result);
  return step;
}

/* Answers the reads until the library returns a step of another kind. */
static cJSON *next_step(const pvg_input *resources, const pvg_options *options, const char *progress) {
  static pvg_input live[kMostAnswers];
  size_t count = 0;
  if (*progress) live[count++] = (pvg_input){strdup("progress"), strdup(progress), strlen(progress)};
  cJSON *step = call_next(live, count, resources, *options);
  while (strcmp(text_at(step, "state"), "read") == 0) {
    const cJSON *read = NULL;
    cJSON_ArrayForEach(read, cJSON_GetObjectItemCaseSensitive(step, "reads")) {
      if (count == kMostAnswers) errx(70, "too many reads");
      live[count++] = perform_read(read);
    }
    cJSON_Delete(step);
    step = call_next(live, count, resources, *options);
  }
  while (count > 0) {
    free((void *)live[--count].name);
    free((void *)live[count].data);
  }
  return step;
}

int main(int count, char **arguments) {
  if (count != 4) errx(2, "usage: loop URL NAMESPACE FILE");
  server = arguments[1];
  pvg_options options = PVG_OPTIONS_INIT;
  options.default_namespace = arguments[2];
  char *text = NULL;
  size_t capacity = 0;
  FILE *file = fopen(arguments[3], "r");
  if (file == NULL || getdelim(&text, &capacity, '\0', file) < 0 || fclose(file) != 0) err(4, "%s", arguments[3]);
  const pvg_input resources = {arguments[3], text, strlen(text)};

  for (cJSON *previous = NULL;;) {
    cJSON *step = next_step(&resources, &options, text_at(previous, "progress"));
    const char *state = text_at(step, "state");
    if (strcmp(state, "blocked") == 0) errx(1, "%s", text_at(step, "message"));
    if (strcmp(text_at(step, "origin"), "upstream") == 0 || strcmp(text_at(step, "origin"), "operator") == 0)
      errx(1, "an operator manages this cluster");
    int has_written = 1;
    const cJSON *write = NULL;
    cJSON_ArrayForEach(write, cJSON_GetObjectItemCaseSensitive(step, "writes")) has_written = has_written && perform_write(write);
    if (has_written && strcmp(state, "done") == 0) exit(0);
    if (!has_written || strcmp(state, "wait") == 0) sleep(2);
    /* The progress advances only if all writes have succeeded. */
    cJSON_Delete(has_written ? previous : step);
    if (has_written) previous = step;
  }
}
