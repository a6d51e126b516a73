package dev.penstock.broker.http.route;

import dev.penstock.broker.http.bind.None;

/**
 * A part of the API, which is a tag in the OpenAPI document. The declaration of each route begins here.
 *
 * @param problem the record that describes what the form writes
 */
public record Api(String name, String description, ErrorForm form, Class<?> problem) {

    /** Several features have routes in this part. */
    public static final Api NODE = new Api("node", "The cluster, its health and its metrics.");

    public Api(String name, String description) {
        this(name, description, new ProblemForm(), ProblemForm.Problem.class);
    }

    public Endpoint<None, None, None> get(String path, Access access) {
        return route("GET", path, access);
    }

    public Endpoint<None, None, None> post(String path, Access access) {
        return route("POST", path, access);
    }

    public Endpoint<None, None, None> patch(String path, Access access) {
        return route("PATCH", path, access);
    }

    public Endpoint<None, None, None> delete(String path, Access access) {
        return route("DELETE", path, access);
    }

    public Endpoint<None, None, None> route(String method, String path, Access access) {
        return new Endpoint<>(new Endpoint.Draft(this, method, path, access), None.class, None.class);
    }
}
