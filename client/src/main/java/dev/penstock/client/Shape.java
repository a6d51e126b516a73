package dev.penstock.client;

import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;

/**
 * What Jackson has found out about one of the user's types, in terms that are the same for Jackson 2 and 3. Immutable.
 *
 * @param isOpen whether it may have no members, because it has subtypes, or takes columns in another way
 * @param members the properties that Jackson sets, each of which needs a column
 */
record Shape(Class<?> type, Creation creation, boolean isOpen, List<Member> members) {

    Shape {
        members = creation == Creation.FROM_MEMBERS ? members : List.of();
    }

    /** How Jackson makes an instance. */
    enum Creation {
        /** It passes the members to a constructor or sets them one by one. */
        FROM_MEMBERS,
        /** It passes the whole value to code of the type. */
        DELEGATED,
        FROM_SINGLE_VALUE,
        IMPOSSIBLE
    }

    /** Stands in an object for a column that the event lacks, so that it becomes a {@link Column} also where Jackson would call no setter. */
    enum Marker {
        ABSENT
    }

    /** @param columns the names that its column may have; the first that a row has counts */
    record Member(String property, List<String> columns, boolean mayBeAbsent) {

        /** @param inJava the name of the component or field, unless an annotation has replaced it */
        static Member of(String property, Optional<String> inJava, Stream<String> aliases, Class<?> type) {
            Stream<String> usual = inJava.stream().flatMap(name -> Stream.of(name, snakeCase(name)));
            return new Member(
                    property,
                    Stream.concat(Stream.concat(Stream.of(property), usual), aliases)
                            .distinct()
                            .toList(),
                    type == Column.class);
        }

        private static String snakeCase(String name) {
            return name.replaceAll("([a-z0-9])([A-Z])", "$1_$2").toLowerCase(Locale.ROOT);
        }
    }

    /** Returns why no value can become this type. */
    Optional<String> defect() {
        if (isOpen) {
            return Optional.empty();
        }
        if (creation == Creation.IMPOSSIBLE) {
            return Optional.of("Jackson cannot make a " + type.getName()
                    + "; it needs a constructor that Jackson can call, or a module of Jackson such as that for Kotlin");
        }
        return creation == Creation.FROM_MEMBERS && members.isEmpty() && !type.isRecord()
                ? Optional.of("Jackson can set no field of " + type.getName() + "; make them public, or add setters")
                : Optional.empty();
    }

    /** Returns the shape of this type within an object that has its members under other names. */
    Shape renamed(UnaryOperator<String> name) {
        return new Shape(
                type,
                creation,
                isOpen,
                members.stream()
                        .map(one -> new Member(
                                name.apply(one.property),
                                one.columns.stream().map(name).toList(),
                                one.mayBeAbsent))
                        .toList());
    }

    /**
     * Returns the column of each property, and nothing for a {@link Column} that is absent.
     *
     * @param has whether the object has a column
     * @throws Misfit if any other member is absent
     */
    Map<String, String> columns(Predicate<String> has) {
        Map<String, String> columns = HashMap.newHashMap(members.size());
        for (Member member : members) {
            Optional<String> column = member.columns.stream().filter(has).findFirst();
            if (column.isEmpty() && !member.mayBeAbsent) {
                throw new Misfit(new Misfit.Absent(type, member.columns));
            }
            column.ifPresent(name -> columns.put(member.property, name));
        }
        return columns;
    }
}
